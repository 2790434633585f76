package com.example.words;

import io.swell.spring.SwellDeployment;

@SwellDeployment("word-count")
class SplittingWordCount implements WordCount {
    @Override
    public int count(String text) {
        return text.isBlank() ? 0 : text.strip().split("\\s+").length;
    }
}
