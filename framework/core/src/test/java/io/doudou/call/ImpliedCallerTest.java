package io.doudou.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;

import org.junit.jupiter.api.Test;

class ImpliedCallerTest {

    @Test
    void aProgramWithEarlierDefaultsMayCompareItsIdentity() {
        assertThat(callerWith("0.7.0")).isSameAs(Caller.PROGRAM);
        assertThat(callerWith("0.8.0")).isNotSameAs(Caller.PROGRAM).isEqualTo(Caller.PROGRAM);
    }

    private static Caller callerWith(String defaults) {
        return DetachedTasks.impliedCaller(Settings.none().with(ProjectDefaults.SETTING, defaults));
    }
}
