package com.acme.library;

import io.swell.spring.SwellDeployment;
import jakarta.persistence.EntityManager;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.bind.annotation.ResponseStatus;

@SwellDeployment("catalogue")
@Transactional
@Validated
class JpaCatalogue implements Catalogue {

    @ResponseStatus(HttpStatus.NOT_FOUND)
    static class NoSuchBook extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoSuchBook(String title) {
            super("no book " + title);
        }
    }

    private final Books books;
    private final EntityManager entities;

    JpaCatalogue(Books books, EntityManager entities) {
        this.books = books;
        this.entities = entities;
    }

    @Override
    public void add(Entry entry) {
        Book book = new Book();
        book.title = entry.title();
        book.author = new Author();
        book.author.name = entry.author();
        book.author.books.add(book);
        entities.persist(book.author);
        books.saveAndFlush(book);
    }

    @Override
    public Entry find(String title) {
        return books.findByTitle(title).map(JpaCatalogue::entry).orElseThrow(() -> new NoSuchBook(title));
    }

    @Override
    public Page<Entry> by(String author, Pageable wanted) {
        return books.findByAuthorName(author, wanted).map(JpaCatalogue::entry);
    }

    @Override
    public Slice<Entry> sliceBy(String author, Pageable wanted) {
        return books.readByAuthorName(author, wanted).map(JpaCatalogue::entry);
    }

    @Override
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void addAnyway(Entry entry) {
        add(entry);
    }

    private static Entry entry(Book book) {
        return new Entry(book.title, book.author.name);
    }
}
