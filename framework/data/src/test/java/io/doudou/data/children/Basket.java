package io.doudou.data.children;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Table;

import java.util.List;

/** Its children are read back, because only the database knows their order. */
@Table(name = "basket")
public record Basket(
        @Id @GeneratedValue long id, String buyer, @OneToMany @OrderBy("name") List<Item> items) {
    public record Item(@Id @GeneratedValue long id, String name) {}
}
