package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** A server on the network whose certificate is not checked gets a warning. Nothing connects. */
@Isolated("counts the lines of a logger that all tests share")
class UncheckedCertificateTest {

    private static final Settings BY_HOST =
            Settings.none()
                    .with(DatabaseOptions.HOST, "db.invalid")
                    .with(DatabaseOptions.SCHEMA, "shop");

    @Test
    void aHostGetsTheUrlToSet() {
        assertThat(warnings(BY_HOST))
                .singleElement()
                .asString()
                .contains("GDD_DB_URL=jdbc:mysql://db.invalid:3306/shop?sslMode=VERIFY_IDENTITY");
        assertThat(warnings(BY_HOST.with(DatabaseOptions.PLAINTEXT, true))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db.invalid", "localhost.invalid", "127.0.0.1:5432,db.invalid:5432"})
    void aUrlGetsTheParameterToAddWithoutItsPassword(String hosts) {
        var url = "jdbc:postgresql://" + hosts + "/shop?user=shop&password=made-up";

        assertThat(warnings(Settings.none().with(DatabaseOptions.URL, url)))
                .singleElement()
                .asString()
                .contains("WARNING", "add sslmode=verify-full&sslrootcert=CA_FILE to GDD_DB_URL")
                .doesNotContain("made-up");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://localhost/shop",
                "postgresql://[::1]:5432,127.0.0.1:5433/shop",
                "postgresql:shop",
                "postgresql://db.invalid/shop?user=shop&sslmode=prefer",
                "postgresql://db.invalid/shop?ssl",
                "mysql://root@127.0.0.1:3306/shop",
                "mysql://db.invalid/shop?useSSL=false",
                "mariadb://db.invalid/shop"
            })
    void thisMachineAChosenModeAndMariaDbGetNone(String url) {
        assertThat(warnings(Settings.none().with(DatabaseOptions.URL, "jdbc:" + url))).isEmpty();
    }

    private static List<String> warnings(Settings settings) {
        try (var log = new LogLines(Database.class)) {
            UncheckedCertificate.warn(DatabaseAddress.of(settings), DatabaseOptions.URL, settings);
            return log.with("the certificate of");
        }
    }
}
