package shop;

import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The prices. */
@RestController
@Profile("catalog")
record Catalog(JdbcClient sql) {

    @GetMapping("/products/{id}")
    Shop.Product product(@PathVariable long id) {
        return sql.sql("select * from t_product where id = ?")
                .param(id)
                .query(Shop.Product.class)
                .optional()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
