package io.doudou.tidy;

import io.doudou.testkit.RequiredTool;
import io.doudou.text.SourceTree;

import org.junit.jupiter.api.Tag;

/** The script {@code dev/test} with the tools of {@code dev/posix}, which stand in for macOS. */
@Tag("system")
class TestScriptWithPosixToolsTest extends TestScriptTest {

    @Override
    String searchPath() {
        RequiredTool.debian("original-awk").require();
        return SourceTree.ROOT.resolve("dev/posix") + ":" + super.searchPath();
    }
}
