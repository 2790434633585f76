package com.acme.library;

import java.util.Optional;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.jpa.repository.JpaRepository;

public interface Books extends JpaRepository<Book, Long> {
    Page<Book> findByAuthorName(String name, Pageable wanted);

    Slice<Book> readByAuthorName(String name, Pageable wanted);

    Optional<Book> findByTitle(String title);
}
