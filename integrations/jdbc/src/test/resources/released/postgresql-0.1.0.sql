-- The table of offsets as release 0.1.0 left it in PostgreSQL 15, after three commands.
create table synod_offsets (sink varchar(255) not null, partition_id integer not null, next_sequence bigint not null,
    last_time_ns bigint not null, session_id bigint not null, primary key (sink, partition_id));
insert into synod_offsets values ('ledger', 0, 4, 1798367202699345196, 19342);
