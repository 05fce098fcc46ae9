package io.doudou.cli;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;

import java.time.Duration;

/** A debugger on the JDK's debug interface. Closing resumes and detaches. */
final class Debugger implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final VirtualMachine process;

    /** Attaches to {@code host:port}. */
    Debugger(String address) throws Exception {
        var connector =
                Bootstrap.virtualMachineManager().attachingConnectors().stream()
                        .filter(it -> it.name().equals("com.sun.jdi.SocketAttach"))
                        .findFirst()
                        .orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("hostname").setValue(address.split(":", 2)[0]);
        arguments.get("port").setValue(address.split(":", 2)[1]);
        process = connector.attach(arguments);
    }

    /** Stops at the next call of a method, with one of the policies of {@code EventRequest}. */
    void stopIn(String type, String method, int policy) {
        var start = process.classesByName(type).getFirst().methodsByName(method).getFirst();
        var request = process.eventRequestManager().createBreakpointRequest(start.location());
        request.setSuspendPolicy(policy);
        request.addCountFilter(1);
        request.enable();
    }

    /** Waits for the breakpoint, and returns the value of a local variable there. */
    String awaitStop(String variable) throws Exception {
        for (var events = process.eventQueue().remove(TIMEOUT.toMillis());
                events != null;
                events = process.eventQueue().remove(TIMEOUT.toMillis())) {
            if (events.eventIterator().next() instanceof BreakpointEvent stop) {
                var frame = stop.thread().frame(0);
                return frame.getValue(frame.visibleVariableByName(variable)).toString();
            }
        }
        throw new AssertionError("the breakpoint was not reached");
    }

    void resume() {
        process.resume();
    }

    @Override
    public void close() {
        process.dispose();
    }
}
