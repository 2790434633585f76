package com.example.reports;

public interface Reports {
    String render(int pages);
}
