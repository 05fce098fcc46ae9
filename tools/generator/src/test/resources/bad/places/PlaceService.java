package places;

import io.doudou.service.Body;
import io.doudou.service.Cookie;
import io.doudou.service.Get;
import io.doudou.service.Header;
import io.doudou.service.Service;
import io.doudou.service.Upload;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@Service
public interface PlaceService {
    void postTwo(
            User one,
            User other); // ! a request can have only one body: put other and the other one into one record

    void postFileAndBody(
            Upload file,
            User user); // ! a request with files has no JSON body for user: write its parts as parameters

    void postBodyAndFile(
            User user,
            Upload file); // ! a request with a JSON body cannot also have the file file: write the parts of the body as parameters

    void getMap(Map<String, String> map); // ! a GET has no body for map: serve the method with @Post

    void getFile(Upload file); // ! a GET cannot upload the file file: serve the method with @Post

    record Bare() {}

    void getBare(Bare bare); // ! Bare has no components to send as query parameters: remove it, or serve the method with @Post

    void deleteDeep(
            Deep deep); // ! users cannot be sent as query parameters: serve the method with @Post

    void postHeader(@Header("X-User") User user); // ! a header holds one value: use a string, number or enum

    void getCookies(@Cookie List<String> cookies); // ! a cookie holds one value: use a string, number or enum

    @Get("/maybe/{id}")
    void maybe(@Nullable Long id); // ! a path variable is always present: make it non-nullable

    void getSame(
            int age,
            User user); // ! another parameter is called age too: rename one of them

    void postSame(
            @Header("x-a") String one,
            @Header("X-A") String other); // ! another parameter is called X-A too: rename one of them

    void postList(
            @Body(also = "application/x-www-form-urlencoded")
                    List<User> users); // ! a form has named fields: take a record or a Map

    void postOther(
            @Body(also = "text/csv")
                    User user); // ! @Body takes forms and XML besides JSON, but not text/csv

    record User(String name, int age) {}

    record Deep(List<User> users) {}
}
