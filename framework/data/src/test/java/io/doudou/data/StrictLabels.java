package io.doudou.data;

import java.sql.SQLException;

/** The DAO of {@link Label} as a new project gets it; this module has the oldest defaults. */
final class StrictLabels extends Dao<Label, String> {

    private final LabelDao generated;

    StrictLabels(Database database) {
        super(database, "label", LabelDao.CODE, LabelDao.TEXT, LabelDao.VERSION);
        this.generated = LabelDao.of(database);
    }

    @Override
    protected boolean isStrict() {
        return true;
    }

    @Override
    protected RecordTable<Label> table() {
        return generated.table();
    }

    @Override
    protected Label read(Row row) throws SQLException {
        return generated.read(row);
    }

    @Override
    protected void write(Label row, Cells cells) throws SQLException {
        generated.write(row, cells);
    }

    @Override
    protected String key(Label row) {
        return row.code();
    }

    @Override
    protected void writeKey(String key, Cells cells) throws SQLException {
        generated.writeKey(key, cells);
    }

    @Override
    protected Label withNextVersion(Label row) {
        return generated.withNextVersion(row);
    }
}
