package com.acme.library;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;

/** It declares no exception, as is usual with Spring. */
public interface Catalogue {

    record Entry(@NotBlank String title, @Size(min = 2) String author) {}

    void add(@Valid Entry entry);

    Entry find(String title);

    Page<Entry> by(String author, Pageable wanted);

    Slice<Entry> sliceBy(String author, Pageable wanted);

    /** Commits whatever becomes of its caller's transaction. */
    void addAnyway(Entry entry);
}
