package databench;

import io.doudou.data.Shared;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

import java.util.List;
import java.util.stream.IntStream;

/** The record with children that is measured. */
@Shared
@Table(name = "t_order")
public record Order(
        @Id @GeneratedValue long id,
        String customer,
        @OneToMany List<Line> lines,
        @Version int version) {

    static final int LINES = 10;

    /** One of its lines. */
    public record Line(@Id @GeneratedValue long id, String product, int quantity) {}

    static Order number(int number) {
        var lines = IntStream.range(0, LINES).mapToObj(i -> new Line(0, "product " + i, 1));
        return new Order(0, "customer " + number, lines.toList(), 0);
    }
}
