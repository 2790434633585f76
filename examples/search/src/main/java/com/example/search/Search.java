package com.example.search;

import io.swell.service.Idempotent;
import io.swell.service.Key;
import java.util.List;
import java.util.concurrent.Flow;

/** Searches the files of a tenant. Callers and replicas share only this file. */
@Idempotent
public interface Search {

    /** The best paragraphs for some words, with the operators of Lucene's simple syntax: {@code "a phrase" -without prefix*}. */
    Page<Hit> find(@Key String tenant, String query) throws UnknownTenant;

    /** All matching paragraphs, the best first, as fast as the subscriber takes them. It may get an {@link UnknownTenant}. */
    Flow.Publisher<Hit> findAll(@Key String tenant, String query) throws UnknownTenant;

    List<String> tenants();

    /** @param total all matches, also those that are not among the items */
    record Page<T>(List<T> items, long total) {}

    record Hit(String file, int line, String text) {}

    final class UnknownTenant extends Exception {
        public UnknownTenant(String tenant) {
            super("there is no tenant " + tenant);
        }
    }
}
