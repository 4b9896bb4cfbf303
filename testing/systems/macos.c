// SPDX-License-Identifier: Apache-2.0
// Preloaded into JVMs on Linux, to give them the limits of macOS.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))
#define VISIBLE(path) visible(path, __builtin_return_address(0))

// Far less than a Mac grants.
static const int MAX_SOCKET_BUFFER = 128 << 10;

// Whether this thread has called msync, and has not flushed the drive since.
static __thread bool is_in_drive_cache;

// There is no /proc, /sys or /dev/shm. Only java.nio loses them, because the JVM itself needs them on Linux.
static const char *visible(const char *path, const void *caller)
{
    Dl_info library;
    const bool is_of_linux = !strncmp(path, "/proc", 5) || !strncmp(path, "/sys/", 5) || !strncmp(path, "/dev/shm", 8);
    return is_of_linux && dladdr(caller, &library) && strstr(library.dli_fname, "libnio") ? "/nonexistent/file" : path;
}

int open64(const char *path, int flags, ...)
{
    va_list rest;
    va_start(rest, flags);
    const int mode = flags & (O_CREAT | O_TMPFILE) ? va_arg(rest, int) : 0;
    va_end(rest);
    return REAL(open64)(VISIBLE(path), flags, mode);
}

int access(const char *path, int mode)
{
    return REAL(access)(VISIBLE(path), mode);
}

int stat64(const char *path, struct stat64 *result)
{
    return REAL(stat64)(VISIBLE(path), result);
}

int statx(int directory, const char *path, int flags, unsigned mask, struct statx *result)
{
    return REAL(statx)(directory, VISIBLE(path), flags, mask, result);
}

int mkdir(const char *path, mode_t mode)
{
    return REAL(mkdir)(VISIBLE(path), mode);
}

ssize_t readlink(const char *path, char *target, size_t length)
{
    return REAL(readlink)(VISIBLE(path), target, length);
}

// The JDK for macOS lowers a request for a larger buffer.
int setsockopt(int socket, int level, int name, const void *value, socklen_t length)
{
    const bool is_too_large =
        level == SOL_SOCKET && (name == SO_RCVBUF || name == SO_SNDBUF) && *(const int *)value > MAX_SOCKET_BUFFER;
    return REAL(setsockopt)(socket, level, name, is_too_large ? &MAX_SOCKET_BUFFER : value, length);
}

// The only IPv4 address of the loopback interface is 127.0.0.1.
int bind(int socket, __CONST_SOCKADDR_ARG address, socklen_t length)
{
    const int family = address.__sockaddr__->sa_family;
    const struct in6_addr *six = &address.__sockaddr_in6__->sin6_addr;
    const in_addr_t host = ntohl(family == AF_INET ? address.__sockaddr_in__->sin_addr.s_addr :
        family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(six) ? six->s6_addr32[3] : 0);
    if (host >> 24 == IN_LOOPBACKNET && host != INADDR_LOOPBACK)
    {
        errno = EADDRNOTAVAIL;
        return -1;
    }
    return REAL(bind)(socket, address, length);
}

// Aeron syncs its cnc.dat, which need not survive a crash.
static bool is_of_aeron(const void *address)
{
    FILE *mappings = fopen("/proc/self/maps", "re");
    bool found = false;
    for (char line[BUFSIZ]; !found && fgets(line, sizeof line, mappings);)
    {
        found = strtoul(line, NULL, 16) == (unsigned long)address && strstr(line, "/cnc.dat");
    }
    fclose(mappings);
    return found;
}

// This leaves the data in the drive's cache. A thread that has relied on it gets an error at its next call.
int msync(void *address, size_t length, int flags)
{
    if (is_in_drive_cache)
    {
        fputs("macos.c: the drive was not flushed after the last msync\n", stderr);
        errno = EIO;
        return -1;
    }
    is_in_drive_cache = !is_of_aeron(address);
    return REAL(msync)(address, length, flags);
}

// FileChannel.force calls this on Linux, and F_FULLFSYNC on macOS.
int fsync(int file)
{
    is_in_drive_cache = false;
    return REAL(fsync)(file);
}
