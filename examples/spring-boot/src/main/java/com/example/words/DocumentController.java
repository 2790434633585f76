package com.example.words;

import java.security.Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class DocumentController {

    private static final Logger LOG = LoggerFactory.getLogger(DocumentController.class);

    private final Documents documents;
    private final Reports reports;

    DocumentController(Documents documents, Reports reports) {
        this.documents = documents;
        this.reports = reports;
    }

    @PostMapping(path = "/documents", consumes = "text/plain")
    long add(Principal user, @RequestBody String text, @RequestParam(defaultValue = "false") boolean later) {
        return later ? documents.addAndCountLater(user.getName(), text) : documents.add(user.getName(), text);
    }

    @GetMapping("/report")
    Reports.Report report() {
        LOG.info("Asking for a report");
        return reports.ofCurrentUser();
    }
}
