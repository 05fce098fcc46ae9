package hello;

import io.smallrye.common.annotation.RunOnVirtualThread;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

import java.util.ArrayList;
import java.util.List;

/** Takes and returns lists of synthetic users. */
@Path("/")
@RunOnVirtualThread
public class Shapes {
    public record User(long id, String name, String email, int age) {}

    public record Exchange(List<User> users, int size) {}

    public record Page(List<User> items, int pageNo, long total) {}

    @POST
    @Path("/exchange")
    public Page exchange(Exchange exchange) {
        var items = new ArrayList<User>(exchange.size());
        for (int i = 0; i < exchange.size(); i++) {
            items.add(user(i));
        }
        return new Page(items, 0, exchange.users().size());
    }

    @GET
    @Path("/user")
    public User user(@QueryParam("id") long id) {
        return new User(id, "user" + id, "u" + id + "@example.com", 20 + (int) (id % 50));
    }
}
