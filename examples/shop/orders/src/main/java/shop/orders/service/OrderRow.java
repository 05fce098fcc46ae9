package shop.orders.service;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;

import shop.orders.Order.Line;
import shop.orders.Order.State;

import java.math.BigDecimal;
import java.util.List;

/** An order as the database has it. Its lines are rows of the table t_order_lines. */
@Table(name = "t_order")
public record OrderRow(
        @Id @GeneratedValue long id,
        String customer,
        @OneToMany List<Line> lines,
        BigDecimal total,
        State state) {}
