package shop.exports;

import io.doudou.data.Database;
import io.doudou.service.Download;
import io.doudou.stream.Source;

import org.jooq.Cursor;
import org.jooq.Record1;
import org.jooq.impl.DSL;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.sql.SQLException;
import java.util.Collections;
import java.util.OptionalLong;

/** Exports the table of sales. */
record SaleExports(Database database) implements Exports {

    static final int ROWS = 20_000;
    static final int ROW_BYTES = 2000;

    @Override
    public Source<Sale> dao() {
        return SaleDao.of(database).stream(DSL.noCondition());
    }

    @Override
    public Source<String> producer() {
        return Source.from(sink ->
                database.transaction(() -> {
                    try (var rows = texts()) {
                        for (var row : rows) {
                            sink.put(row.value1());
                        }
                    }
                }));
    }

    @Override
    public Source<String> cursor() {
        var rows = texts();
        return new Source<>() {
            @Override
            public String next() {
                return rows.hasNext() ? rows.fetchNext().value1() : null;
            }

            @Override
            public void close() {
                rows.close();
            }
        };
    }

    private Cursor<Record1<String>> texts() {
        var sale = SaleTable.SALE;
        return database.jooq().select(DSL.upper(sale.TEXT)).from(sale).fetchSize(100).fetchLazy();
    }

    @Override
    public Download pipe() throws IOException {
        var in = new PipedInputStream(1 << 20);
        var out = new PipedOutputStream(in);
        Thread.ofVirtual().start(() -> write(out));
        return new Download("sales.txt", "text/plain", OptionalLong.empty(), in);
    }

    private void write(OutputStream out) {
        try (out;
                var connection = database.dataSource().getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select text from sale")) {
            while (rows.next()) {
                out.write(rows.getBytes(1));
                out.flush();
            }
        } catch (IOException | SQLException ended) {
            // The response has ended.
        }
    }

    @Override
    public Source<String> released() {
        var text = SaleDao.of(database).get(1L).orElseThrow().text();
        return Source.of(Collections.nCopies(ROWS, text));
    }
}
