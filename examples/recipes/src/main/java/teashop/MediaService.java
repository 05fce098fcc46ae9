package teashop;

import io.doudou.service.Body;
import io.doudou.service.Content;
import io.doudou.service.Get;
import io.doudou.service.Multipart;
import io.doudou.service.Post;
import io.doudou.service.Put;
import io.doudou.service.Service;
import io.doudou.service.XmlName;

import java.io.InputStream;
import java.util.List;

/** Bodies that are not JSON. */
@Service
public interface MediaService {
    // region: content
    @Get("/products/{id}/notes")
    @Content("text/markdown")
    String getNotes(long id);

    @Put("/products/{id}/picture")
    void putPicture(long id, @Content("image/png") byte[] picture);

    @Put("/products/{id}/film")
    void putFilm(long id, @Content("video/mp4") InputStream film);

    // endregion

    // region: form
    @Post("/reviews")
    void addReview(@Body(also = "application/x-www-form-urlencoded") Review review);

    record Review(int stars, List<String> tags) {}

    // endregion

    // region: xml
    @Post("/boxes")
    @Content({"application/json", "application/xml"})
    Box addBox(@Body(also = "application/xml") Box box);

    @XmlName("box")
    record Box(@XmlName(attribute = true) long id, @XmlName(elements = "tea") List<String> teas) {}

    // endregion

    @Post("/messages")
    @Multipart
    void send(String to, String text);
}
