package com.acme.library;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import java.util.ArrayList;
import java.util.List;

@Entity
public class Author {
    @Id
    @GeneratedValue
    public Long id;

    public String name;

    @OneToMany(mappedBy = "author")
    public List<Book> books = new ArrayList<>();
}
