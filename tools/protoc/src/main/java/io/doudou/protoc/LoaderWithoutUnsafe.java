package io.doudou.protoc;

import com.google.protobuf.Message;

import java.net.URL;
import java.net.URLClassLoader;

/**
 * Loads the plugin and Google's library so that they cannot see {@code sun.misc.Unsafe}, which the
 * library then does without. From JDK 24 its use prints warnings, and JDK 17 refuses the flag that
 * turns them off.
 */
final class LoaderWithoutUnsafe extends URLClassLoader {

    LoaderWithoutUnsafe() {
        super(
                new URL[] {origin(LoaderWithoutUnsafe.class), origin(Message.class)},
                getPlatformClassLoader());
    }

    private static URL origin(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.equals("sun.misc.Unsafe")) {
            throw new ClassNotFoundException(name);
        }
        return super.loadClass(name, resolve);
    }
}
