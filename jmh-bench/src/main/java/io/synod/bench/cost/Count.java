// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.cost;

/** Something that a process does or uses. */
public enum Count
{
    /** The system calls that do work: all but {@link #POLLS}. */
    CALLS("System calls"),
    /** The system calls that wait, wake a waiting thread, yield, read the clock or find nothing to do. */
    POLLS("Polling calls"),
    /** How often a thread has gone to sleep, also for the disk. */
    WAKE_UPS("Wake-ups"),
    /** The datagrams and TCP segments sent. A burst that the device would divide counts as its parts. */
    DATAGRAMS("Datagrams"),
    /** The iterations of a Synod member's replica thread, with or without work. NaN for other processes. */
    DUTY_CYCLES("Duty cycles"),
    /** The bytes that the process's threads have sent to the disk, as in an fsync. Kernel threads are left out. */
    DISK_BYTES("Disk bytes"),
    /** The calls of fsync, fdatasync and msync. */
    FSYNCS("Fsyncs"),
    ALLOCATED("Allocated bytes"),
    /** Without the JIT compilers. */
    CPU_MICROS("CPU, us");

    public final String title;

    Count(final String title)
    {
        this.title = title;
    }
}
