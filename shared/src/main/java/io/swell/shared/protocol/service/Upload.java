package io.swell.shared.protocol.service;

import java.util.List;

/**
 * A request that is not JSON: the fields of a form, or a file with the parameters of its URL. The replica assigns them to the
 * method's parameters, since only it needs to know their types.
 *
 * @param notJson if the body was not declared as a file, why it is not JSON either; otherwise empty
 */
public record Upload(List<Item> items, String notJson) {

    /**
     * A file or a text.
     *
     * @param name empty for a file that is the whole body
     * @param mediaType empty if the caller has named none
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Item(String name, byte[] bytes, String mediaType, String fileName) {}
}
