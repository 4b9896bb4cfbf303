// SPDX-License-Identifier: Apache-2.0
// Preloaded into Wine, to add the rules of Windows that Wine lacks.
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))
#define MAX_DESCRIPTORS 16384

// Wine's server does all renames, and has a descriptor for each file that any program has open or mapped.
static bool contains_open_file(const char *path)
{
    char directory[PATH_MAX];
    DIR *descriptors = realpath(path, directory) ? opendir("/proc/self/fd") : NULL;
    if (!descriptors)
    {
        return false;
    }
    const ssize_t length = strlen(directory);
    bool found = false;
    for (struct dirent *entry; !found && (entry = readdir(descriptors));)
    {
        char file[PATH_MAX];
        found = readlinkat(dirfd(descriptors), entry->d_name, file, sizeof file) > length &&
            memcmp(file, directory, length) == 0 && file[length] == '/';
    }
    closedir(descriptors);
    return found;
}

// Windows does not rename a directory while a file in it is open.
int rename(const char *from, const char *to)
{
    if (contains_open_file(from))
    {
        errno = EACCES;
        return -1;
    }
    return REAL(rename)(from, to);
}

// A program gets a copy of the server's descriptor when it first uses a socket.
static bool is_orphan(const int descriptor)
{
    struct stat own;
    glob_t all;
    if (fstat(descriptor, &own) != 0 || glob("/proc/[0-9]*/fd/*", GLOB_NOSORT, NULL, &all) != 0)
    {
        return false;
    }
    int copies = 0;
    for (size_t i = 0; i < all.gl_pathc; i++)
    {
        struct stat other;
        copies += stat(all.gl_pathv[i], &other) == 0 && other.st_dev == own.st_dev && other.st_ino == own.st_ino;
    }
    globfree(&all);
    return copies == 1;
}

// Windows frees the ports of a killed process. Wine's server sometimes keeps such a UDP socket open for ever.
int bind(int wanted, __CONST_SOCKADDR_ARG address, socklen_t length)
{
    const int result = REAL(bind)(wanted, address, length);
    if (result == 0 || errno != EADDRINUSE)
    {
        return result;
    }
    for (int descriptor = 0; descriptor < MAX_DESCRIPTORS; descriptor++)
    {
        struct sockaddr_in6 bound;
        socklen_t size = sizeof bound;
        // The port has the same offset in both kinds of address.
        if (getsockname(descriptor, &bound, &size) == 0 &&
            (bound.sin6_family == AF_INET || bound.sin6_family == AF_INET6) &&
            bound.sin6_port == address.__sockaddr_in__->sin_port && is_orphan(descriptor))
        {
            const int unbound = socket(AF_INET, SOCK_DGRAM, 0);
            dup2(unbound, descriptor);
            close(unbound);
        }
    }
    return REAL(bind)(wanted, address, length);
}

// Windows reports a closed UDP port as WSAECONNRESET. Only that becomes a PortUnreachableException in the JDK.
static ssize_t as_on_windows(const ssize_t result)
{
    if (result < 0 && errno == ECONNREFUSED)
    {
        errno = ECONNRESET;
    }
    return result;
}

ssize_t sendmsg(int socket, const struct msghdr *message, int flags)
{
    return as_on_windows(REAL(sendmsg)(socket, message, flags));
}

ssize_t recvmsg(int socket, struct msghdr *message, int flags)
{
    return as_on_windows(REAL(recvmsg)(socket, message, flags));
}
