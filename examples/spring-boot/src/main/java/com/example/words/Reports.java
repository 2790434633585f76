package com.example.words;

public interface Reports {

    record Report(String author, int documents, int words) {}

    Report ofCurrentUser();
}
