package io.doudou.data;

import org.jooq.Binding;
import org.jooq.BindingGetResultSetContext;
import org.jooq.BindingGetSQLInputContext;
import org.jooq.BindingGetStatementContext;
import org.jooq.BindingRegisterContext;
import org.jooq.BindingSQLContext;
import org.jooq.BindingSetSQLOutputContext;
import org.jooq.BindingSetStatementContext;
import org.jooq.Converter;
import org.jooq.DataType;
import org.jooq.SQLDialect;
import org.jooq.conf.ParamType;
import org.jooq.impl.DSL;

import java.io.Serial;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

/**
 * Lets jOOQ bind and read values exactly as the DAO does, so that a condition compares with what
 * was stored.
 */
final class ColumnBinding<T> implements Binding<Object, T> {

    @Serial private static final long serialVersionUID = 1;

    private final transient ColumnType<T> type;
    private final Converter<Object, T> converter;

    private ColumnBinding(DataType<?> base, ColumnType<T> type, Class<T> javaType) {
        this.type = type;
        this.converter = NestedValues.converter(base, type, javaType);
    }

    /**
     * Creates the jOOQ data type for conditions.
     *
     * @param base the SQL type that jOOQ uses where one is needed, as in casts
     */
    static <T> DataType<T> typed(DataType<?> base, ColumnType<T> type, Class<T> javaType) {
        return base.asConvertedDataType(new ColumnBinding<>(base, type, javaType));
    }

    boolean isArray() {
        return type instanceof ArrayType;
    }

    @Override
    public Converter<Object, T> converter() {
        return converter;
    }

    @Override
    public void sql(BindingSQLContext<T> context) {
        var dialect = dialect(context.dialect());
        var value = context.value();
        if (context.render().paramType() == ParamType.INLINED) {
            // jOOQ inlines values in a batch, and when a list exceeds the database's parameter
            // limit.
            context.render().visit(DSL.inline(value == null ? null : type.literal(value, dialect)));
            if (value != null) {
                // What follows the question mark, such as H2's "format json".
                context.render().sql(type.placeholder(dialect).substring(1));
            }
        } else {
            context.render().sql(type.placeholder(dialect));
        }
    }

    @Override
    public void set(BindingSetStatementContext<T> context) throws SQLException {
        var dialect = dialect(context.dialect());
        var value = context.value();
        if (value == null) {
            context.statement().setNull(context.index(), type.jdbcType(dialect));
        } else {
            type.set(context.statement(), context.index(), value, dialect);
        }
    }

    @Override
    public void get(BindingGetResultSetContext<T> context) throws SQLException {
        context.value(type.get(context.resultSet(), context.index(), dialect(context.dialect())));
    }

    static Dialect dialect(SQLDialect dialect) {
        if (dialect.family() == SQLDialect.DEFAULT) {
            // A condition that is only printed has no database.
            return Dialect.H2;
        }
        return Dialect.valueOf(dialect.family().name());
    }

    @Override
    public void register(BindingRegisterContext<T> context) throws SQLException {
        throw noProcedures();
    }

    @Override
    public void get(BindingGetStatementContext<T> context) throws SQLException {
        throw noProcedures();
    }

    @Override
    public void set(BindingSetSQLOutputContext<T> context) throws SQLException {
        throw noProcedures();
    }

    @Override
    public void get(BindingGetSQLInputContext<T> context) throws SQLException {
        throw noProcedures();
    }

    private static SQLException noProcedures() {
        return new SQLFeatureNotSupportedException(
                "this type is for columns, not for parameters of stored procedures");
    }
}
