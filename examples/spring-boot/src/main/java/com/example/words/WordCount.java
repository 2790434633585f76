package com.example.words;

public interface WordCount {
    int count(String text);
}
