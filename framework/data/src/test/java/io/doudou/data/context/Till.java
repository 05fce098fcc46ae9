package io.doudou.data.context;

import io.doudou.service.Get;
import io.doudou.service.Once;
import io.doudou.service.Post;
import io.doudou.service.Service;

/** One method of each kind that cancellation tells apart. */
@Service
public interface Till {

    @Once
    @Post("/once")
    void once(int number);

    @Post("/write")
    void write(int number);

    @Get("/read")
    int read(int number);
}
