package io.doudou.data;

import java.util.stream.Stream;

/** Recognizes a query of MyBatis that no {@link MyBatisPlugin} has seen. */
final class PlainMyBatis {

    static final boolean IS_POSSIBLE =
            PlainMyBatis.class
                            .getClassLoader()
                            .getResource("org/apache/ibatis/executor/BaseExecutor.class")
                    != null;

    /** Leaves room for other plugins, and for proxies around the statement. */
    private static final int FRAMES_MAX = 200;

    private PlainMyBatis() {}

    /** Whether the result of this thread's statement goes into a cache that knows no tenant. */
    static boolean isQuerying() {
        return IS_POSSIBLE && StackWalker.getInstance().walk(PlainMyBatis::lacksPlugin);
    }

    private static boolean lacksPlugin(Stream<StackWalker.StackFrame> frames) {
        boolean isQuery = false;
        for (var each = frames.limit(FRAMES_MAX).iterator(); each.hasNext(); ) {
            var frame = each.next();
            if (frame.getClassName().equals("io.doudou.data.MyBatisTenants")) {
                return false;
            }
            isQuery |=
                    frame.getClassName().equals("org.apache.ibatis.executor.BaseExecutor")
                            && frame.getMethodName().equals("queryFromDatabase");
        }
        return isQuery;
    }
}
