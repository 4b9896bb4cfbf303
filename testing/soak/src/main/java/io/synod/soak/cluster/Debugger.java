// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.io.IOException;
import java.util.Map;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;

/** Blocks a method of a running member with a breakpoint, so that the product needs no switch for that. */
public final class Debugger implements AutoCloseable
{
    private final VirtualMachine jvm;

    private Debugger(final VirtualMachine jvm)
    {
        this.jvm = jvm;
    }

    /** The flag that lets a JVM accept a debugger on a loopback port. */
    static String flagFor(final int port)
    {
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:" + port;
    }

    /** Connects to a JVM that {@link Member#startForDebugger} has started. */
    public static Debugger attach(final int port) throws IOException
    {
        final AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> "dt_socket".equals(each.transport().name())).findFirst().orElseThrow();
        final Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(Integer.toString(port));
        try
        {
            return new Debugger(connector.attach(arguments));
        }
        catch (final IllegalConnectorArgumentsException ex)
        {
            throw new IOException(ex);
        }
    }

    /** Stops each thread that calls a method of a loaded class, until {@link #close}. */
    public void block(final String className, final String methodName)
    {
        final Method method = jvm.classesByName(className).get(0).methodsByName(methodName).get(0);
        final BreakpointRequest breakpoint = jvm.eventRequestManager().createBreakpointRequest(method.location());
        breakpoint.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        breakpoint.enable();
    }

    /** Removes the breakpoints, and resumes the threads. */
    @Override
    public void close()
    {
        jvm.dispose();
    }
}
