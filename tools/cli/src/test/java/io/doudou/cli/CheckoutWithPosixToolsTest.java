package io.doudou.cli;

import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.Tag;

/** The script {@code ./doudou} with the tools of {@code dev/posix}, which stand in for macOS. */
@Tag("system")
class CheckoutWithPosixToolsTest extends CheckoutTest {

    @Override
    String searchPath() {
        RequiredTool.debian("original-awk").require();
        return SOURCE.resolve("dev/posix") + ":" + super.searchPath();
    }
}
