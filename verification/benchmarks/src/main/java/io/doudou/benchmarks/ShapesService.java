package io.doudou.benchmarks;

import io.doudou.service.Service;

import java.util.List;

/** The service of {@link ShapesBench}, whose requests and responses can have any size. */
@Service
public interface ShapesService {
    /** The users that are sent, and the number of those that come back. */
    record Exchange(List<User> users, int size) {}

    /** A page of the requested size. */
    PageRet exchange(Exchange exchange);

    /** One user. */
    User getUser(long id);
}
