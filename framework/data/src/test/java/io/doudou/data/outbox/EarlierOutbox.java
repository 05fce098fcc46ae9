package io.doudou.data.outbox;

import io.doudou.broker.Broker;
import io.doudou.data.Database;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;

/** The outbox of an earlier release, compiled from git's history. All other classes are today's. */
final class EarlierOutbox extends URLClassLoader {

    private EarlierOutbox(URL classes) {
        super(new URL[] {classes}, EarlierOutbox.class.getClassLoader());
    }

    static EarlierOutbox compile(String commit, Path folder)
            throws IOException, InterruptedException {
        var script =
                new ProcessBuilder(
                        "../../dev/earlier-outbox",
                        commit,
                        System.getProperty("java.class.path"),
                        folder.toString());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Processes.run(script, Duration.ofMinutes(3)).successfulOutput();
        return new EarlierOutbox(folder.toUri().toURL());
    }

    Broker open(Database database, Broker broker) throws ReflectiveOperationException {
        return (Broker)
                loadClass(Outbox.class.getName())
                        .getMethod("of", Database.class, Broker.class)
                        .invoke(null, database, broker);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
            throws ClassNotFoundException {
        if (!name.startsWith(Outbox.class.getPackageName())) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }
}
