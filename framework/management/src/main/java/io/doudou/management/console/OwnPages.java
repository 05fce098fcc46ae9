package io.doudou.management.console;

import io.doudou.api.Internal;
import io.doudou.codec.tree.Json;

/** The management pages of this node whose content the console shows. The methods may block. */
@Internal
public interface OwnPages {

    /** The detailed health report. */
    Json health() throws Exception;

    /** The queues with their backlogs. */
    Json queues() throws Exception;

    /** The OpenAPI document of a service. */
    Json document(String service) throws Exception;

    /** The dead letters that an encoded query chooses. */
    Json deadLetters(String query) throws Exception;

    /** Starts to replay the dead letters that an encoded query chooses. */
    Json replay(String query) throws Exception;

    /** The progress of the last replay of the queue that an encoded query chooses. */
    Json progress(String query) throws Exception;
}
