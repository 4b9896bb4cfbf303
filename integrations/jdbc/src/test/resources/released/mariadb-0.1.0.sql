-- The table of offsets as release 0.1.0 left it in MariaDB 10.11, after three commands.
CREATE TABLE `synod_offsets` (
  `sink` varchar(255) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `partition_id` int(11) NOT NULL,
  `next_sequence` bigint(20) NOT NULL,
  `last_time_ns` bigint(20) NOT NULL,
  `session_id` bigint(20) NOT NULL,
  PRIMARY KEY (`sink`,`partition_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
insert into synod_offsets values ('ledger', 0, 4, 1798367202699345196, 3);
