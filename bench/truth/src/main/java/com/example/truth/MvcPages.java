package com.example.truth;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;

@Profile("mvc")
@RestController
record MvcPages(Work work) {

    @GetMapping({"/quick", "/report", "/export", "/query", "/compute", "/render", "/locked", "/partner", "/cache", "/stock", "/sell", "/leak"})
    String page(HttpServletRequest request, int millis) {
        return work.run(request.getRequestURI().substring(1), millis);
    }

    @GetMapping("/poll")
    DeferredResult<String> poll(int millis) {
        DeferredResult<String> result = new DeferredResult<>();
        Work.after(millis).execute(() -> result.setResult("nothing"));
        return result;
    }
}
