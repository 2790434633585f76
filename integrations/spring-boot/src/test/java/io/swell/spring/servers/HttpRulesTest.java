package io.swell.spring.servers;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpRulesTest {

    @ParameterizedTest
    @CsvSource({
        "100000, application/json, true",
        "900, image/png, false",
        "-1, multipart/form-data, true",
        "-1, application/json, false",
        "-1, , false"
    })
    void anUploadIsLargeOrAFileOfUnknownLength(long bytes, @Nullable String type, boolean isUpload) {
        assertThat(HttpRules.isUpload(bytes, type)).isEqualTo(isUpload);
    }

    @ParameterizedTest
    @CsvSource({
        "Content-Length, 5000000, true",
        "Content-Length, 50000, false",
        "Content-Length, many, false",
        "Content-Disposition, attachment; filename=a.csv, true",
        "Content-Type, text/csv, true",
        "Content-Type, text/html, false"
    })
    void anExportIsLargeOrAFile(String header, String value, boolean isExport) {
        assertThat(HttpRules.isExport(name -> name.equals(header) ? value : null))
                .isEqualTo(isExport);
    }
}
