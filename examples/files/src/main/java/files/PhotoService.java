package files;

import io.doudou.service.Download;
import io.doudou.service.Service;
import io.doudou.service.Upload;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/** Photos in albums. */
@Service
public interface PhotoService {

    /**
     * Stores one photo, replacing any with the same name.
     *
     * @param album created with its first photo
     * @param photo the file
     * @param remark returned in the result, but not stored
     */
    Photo postPhoto(String album, Upload photo, @Nullable String remark) throws IOException;

    /**
     * Stores several photos.
     *
     * @param album created with its first photo
     * @param photos the files; the result has the same order
     * @param remark returned with each photo, but not stored
     */
    List<Photo> postPhotos(String album, List<Upload> photos, @Nullable String remark)
            throws IOException;

    /**
     * Downloads a photo.
     *
     * @param album the album that contains it
     * @param name as stored
     * @throws io.doudou.fault.Fault 404 photo.unknown when there is no such photo
     */
    Download getPhoto(String album, String name) throws IOException;

    /**
     * Deletes a photo; does nothing if it does not exist.
     *
     * @param album the album that contains it
     * @param name as stored
     */
    void deletePhoto(String album, String name) throws IOException;
}
