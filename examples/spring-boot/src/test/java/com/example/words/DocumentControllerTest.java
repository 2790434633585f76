package com.example.words;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.when;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@WebMvcTest(DocumentController.class)
class DocumentControllerTest {

    @MockitoBean
    Documents documents;

    @MockitoBean
    Reports reports;

    @Test
    @WithMockUser
    void showsTheReport(@Autowired MockMvcTester web) {
        when(reports.ofCurrentUser()).thenReturn(new Reports.Report("ann", 2, 5));

        assertThat(web.get().uri("/report")).hasBodyTextEqualTo("{\"author\":\"ann\",\"documents\":2,\"words\":5}");
    }
}
