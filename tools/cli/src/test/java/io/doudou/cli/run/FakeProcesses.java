package io.doudou.cli.run;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.doudou.cli.live.NodesMain;
import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Output;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/** A shell whose service processes record their commands, and report what a test says. */
final class FakeProcesses implements Shell {

    final List<Fake> started = new CopyOnWriteArrayList<>();

    @Override
    public Process startWithPipes(Program program) {
        try {
            var mark = program.command().get(1).replace("-D" + NodesMain.MARK + "=", "");
            started.add(new Fake(mark, Pipe.open()));
            return started.getLast();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    @Override
    public Outcome run(Program program) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Output runWithInput(Program program, String input) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Process start(Program program) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Process start(Program program, Path log) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Path> find(String name) {
        return Optional.empty();
    }

    /** Ends when its input is closed. */
    static final class Fake extends Process {

        private final String mark;
        private final Pipe output;
        private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();
        private final CountDownLatch ended = new CountDownLatch(1);

        private Fake(String mark, Pipe output) {
            this.mark = mark;
            this.output = output;
        }

        /** Waits for the next command that is no declaration. */
        String nextCommand() throws InterruptedException {
            return commands.take();
        }

        void report(String words) throws IOException {
            output.sink().write(US_ASCII.encode(mark + " " + words + "\n"));
        }

        @Override
        public OutputStream getOutputStream() {
            return new ByteArrayOutputStream() {
                @Override
                public void flush() {
                    toString(US_ASCII)
                            .lines()
                            .filter(line -> !line.contains(" node "))
                            .forEach(commands::add);
                    reset();
                }

                @Override
                public void close() throws IOException {
                    output.sink().close();
                    destroy();
                }
            };
        }

        @Override
        public InputStream getInputStream() {
            return Channels.newInputStream(output.source());
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public int waitFor() throws InterruptedException {
            ended.await();
            return 0;
        }

        @Override
        public int exitValue() {
            if (ended.getCount() > 0) {
                throw new IllegalThreadStateException();
            }
            return 0;
        }

        @Override
        public void destroy() {
            ended.countDown();
        }
    }
}
