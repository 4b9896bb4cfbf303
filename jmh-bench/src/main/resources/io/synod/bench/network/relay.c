// SPDX-License-Identifier: Apache-2.0
//
// A network with delay, loss and limited bandwidth, for kernels without netem. "relay HOSTS" creates a network
// namespace for each host, each with a TUN device "wan", and carries IPv4 packets to the host whose number is the last
// byte of their destination address, minus 1. The namespaces have no names, so they vanish with their last process.
//
// It first prints the file descriptors of the namespaces, and then answers each line of its input with one line:
//   link FROM TO DELAY_US LOSS_PERCENT MBIT MAX_PACKET   shapes one direction; 0 means no limit
//   count                                                prints the packets delivered, the sum of their lateness in
//                                                        nanoseconds, and the bytes offered to each link, row by row
// It exits when its input ends.
#define _GNU_SOURCE
#include <fcntl.h>
#include <inttypes.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

enum
{
    MAX_HOSTS = 8,
    MTU = 1500,
    IP_HEADER = 20,
    READS_PER_TURN = 256,
    // Under load the relay works in turns this far apart, which is much cheaper than waking for each packet.
    TURN_NS = 200 * 1000,
    // A limited link drops packets that would wait longer than this, like a router with a full queue.
    QUEUE_NS = 50 * 1000 * 1000,
    SECOND_NS = 1000 * 1000 * 1000
};

struct packet
{
    struct packet *next;
    int64_t due_ns;
    int length;
    unsigned char bytes[MTU];
};

struct link
{
    int64_t delay_ns;
    double loss_percent;
    double mbit;
    int max_packet;
    int64_t free_at_ns;
    int64_t offered_bytes;
    struct packet *first;
    struct packet *last;
};

static int hosts;
static struct link links[MAX_HOSTS][MAX_HOSTS];
// The hosts' devices, followed by standard input.
static struct pollfd inputs[MAX_HOSTS + 1];
static struct packet *spare_packets;
static int64_t delivered;
static int64_t late_ns;

static _Noreturn void fail(const char *action)
{
    perror(action);
    exit(1);
}

static int64_t now_ns(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (int64_t)time.tv_sec * SECOND_NS + time.tv_nsec;
}

static struct packet *acquire(void)
{
    struct packet *packet = spare_packets ? spare_packets : calloc(1, sizeof *packet);
    if (!packet)
    {
        fail("cannot allocate a packet");
    }
    spare_packets = packet->next;
    packet->next = NULL;
    return packet;
}

static void release(struct packet *packet)
{
    packet->next = spare_packets;
    spare_packets = packet;
}

// Returns the descriptor that keeps the new namespace alive.
static int create_host(int host)
{
    if (unshare(CLONE_NEWNET) < 0)
    {
        fail("cannot create a network namespace");
    }
    struct ifreq request = { .ifr_name = "wan", .ifr_flags = IFF_TUN | IFF_NO_PI };
    const int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0)
    {
        fail("cannot create a device with /dev/net/tun");
    }
    inputs[host] = (struct pollfd){ .fd = device, .events = POLLIN };
    const int namespace = open("/proc/self/ns/net", O_RDONLY);
    if (namespace < 0)
    {
        fail("cannot open /proc/self/ns/net");
    }
    return namespace;
}

// Returns false if the packet is dropped.
static bool enqueue(int from, struct packet *packet, int64_t time_ns)
{
    const bool is_ipv4 = packet->length >= IP_HEADER && packet->bytes[0] >> 4 == 4;
    const int to = is_ipv4 ? packet->bytes[IP_HEADER - 1] - 1 : -1;
    if (to < 0 || to >= hosts)
    {
        return false;
    }
    struct link *link = &links[from][to];
    link->offered_bytes += packet->length;
    if (link->free_at_ns < time_ns)
    {
        link->free_at_ns = time_ns;
    }
    if (drand48() * 100 < link->loss_percent || (link->max_packet > 0 && packet->length > link->max_packet) ||
        link->free_at_ns - time_ns > QUEUE_NS)
    {
        return false;
    }
    if (link->mbit > 0)
    {
        link->free_at_ns += (int64_t)(packet->length * 8000.0 / link->mbit);
    }
    packet->due_ns = link->free_at_ns + link->delay_ns;
    *(link->first ? &link->last->next : &link->first) = packet;
    link->last = packet;
    return true;
}

// Returns the number of packets read.
static int receive(int from)
{
    const int64_t time_ns = now_ns();
    int count = 0;
    for (; count < READS_PER_TURN; count++)
    {
        struct packet *packet = acquire();
        packet->length = (int)read(inputs[from].fd, packet->bytes, sizeof packet->bytes);
        if (packet->length <= 0)
        {
            release(packet);
            break;
        }
        if (!enqueue(from, packet, time_ns))
        {
            release(packet);
        }
    }
    return count;
}

// Returns when the next packet is due, which is within a second.
static int64_t deliver(void)
{
    const int64_t time_ns = now_ns();
    int64_t next_ns = time_ns + SECOND_NS / 2;
    for (int from = 0; from < hosts; from++)
    {
        for (int to = 0; to < hosts; to++)
        {
            struct link *link = &links[from][to];
            while (link->first && link->first->due_ns <= time_ns)
            {
                struct packet *packet = link->first;
                link->first = packet->next;
                // A device that is down loses the packet.
                if (write(inputs[to].fd, packet->bytes, (size_t)packet->length) > 0)
                {
                    delivered++;
                    late_ns += time_ns - packet->due_ns;
                }
                release(packet);
            }
            if (link->first && link->first->due_ns < next_ns)
            {
                next_ns = link->first->due_ns;
            }
        }
    }
    return next_ns;
}

// The caller waits for each answer, so no second line can hide from poll in the buffer of stdin.
static void answer(void)
{
    char line[200];
    int from, to, delay_us, max_packet;
    double loss_percent, mbit;
    if (!fgets(line, sizeof line, stdin))
    {
        exit(0);
    }
    if (strcmp(line, "count\n") == 0)
    {
        printf("%" PRId64 " %" PRId64, delivered, late_ns);
        for (int i = 0; i < hosts * hosts; i++)
        {
            printf(" %" PRId64, links[i / hosts][i % hosts].offered_bytes);
        }
    }
    else if (sscanf(line, "link %d %d %d %lf %lf %d", &from, &to, &delay_us, &loss_percent, &mbit, &max_packet) == 6 &&
        from >= 0 && from < hosts && to >= 0 && to < hosts)
    {
        struct link *link = &links[from][to];
        link->delay_ns = (int64_t)delay_us * 1000;
        link->loss_percent = loss_percent;
        link->mbit = mbit;
        link->max_packet = max_packet;
    }
    else
    {
        fprintf(stderr, "invalid request: %s", line);
        exit(2);
    }
    puts("");
}

static _Noreturn void run(void)
{
    for (int64_t wait_ns = 0;;)
    {
        const struct timespec timeout = { .tv_nsec = wait_ns > 0 ? wait_ns : 0 };
        int most_read = 0;
        if (ppoll(inputs, (nfds_t)hosts + 1, &timeout, NULL) > 0)
        {
            for (int host = 0; host < hosts; host++)
            {
                const int count = inputs[host].revents ? receive(host) : 0;
                most_read = count > most_read ? count : most_read;
            }
            if (inputs[hosts].revents)
            {
                answer();
            }
        }
        const int64_t delivered_before = delivered;
        const int64_t next_ns = deliver();
        if (most_read < READS_PER_TURN && most_read + delivered - delivered_before > 0)
        {
            nanosleep(&(struct timespec){ .tv_nsec = TURN_NS }, NULL);
        }
        wait_ns = next_ns - now_ns();
    }
}

int main(int argc, char **argv)
{
    hosts = argc == 2 ? atoi(argv[1]) : 0;
    if (hosts < 1 || hosts > MAX_HOSTS)
    {
        fprintf(stderr, "usage: relay HOSTS, with 1 to %d hosts\n", MAX_HOSTS);
        return 2;
    }
    setvbuf(stdout, NULL, _IOLBF, 0);
    // A real network does not pause when its hosts are busy. If this is not permitted, the lateness shows the effect.
    setpriority(PRIO_PROCESS, 0, -15);
    int namespaces[MAX_HOSTS];
    for (int host = 0; host < hosts; host++)
    {
        namespaces[host] = create_host(host);
    }
    for (int host = 0; host < hosts; host++)
    {
        printf("%d%c", namespaces[host], host + 1 < hosts ? ' ' : '\n');
    }
    inputs[hosts] = (struct pollfd){ .fd = STDIN_FILENO, .events = POLLIN };
    run();
}
