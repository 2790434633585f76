package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.shared.protocol.service.Upload;
import io.swell.testsupport.Seeds;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the forms of these tests, each character is one byte. */
class FormsTest {

    private static final String PART = "--edge\r\nContent-Disposition: form-data; ";
    private static final String END = "\r\n--edge--";

    private static final List<String> FRAGMENTS = List.of(
            "\r\n",
            "\n",
            "\r",
            "--",
            "--edge",
            "\r\n--edge\r\n",
            "\r\n ",
            " ",
            "\"",
            "\\",
            "\\\"",
            ";",
            "=",
            ":",
            "%",
            "ÿ",
            "; name=",
            "; filename=",
            "; filename*=UTF-8''%C3",
            "C:\\",
            "\r\nContent-Type: text/plain; name=\"",
            "\r\nContent-Type: multipart/mixed",
            PART + "name=a\r\n\r\n\r\n");

    private static List<Upload.Item> read(String form) {
        byte[] bytes = form.getBytes(ISO_8859_1);
        return Objects.requireNonNull(new BodyFormat("multipart/form-data; boundary=edge")
                        .form(bytes, bytes.length)
                        .upload())
                .items();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            filename="cafÃ©.txt"
            FILENAME = cafÃ©.txt
            filename="cafe.txt"; filename*="utf-8''caf%C3%A9.txt"
            filename*=iso-8859-1'fr'caf%E9.txt
            filename="=?utf-8?B?Y2Fmw6kudHh0?="; filename*=utf-8''caf%C3%A9.txt
            filename="D:\\Menus\\cafÃ©.txt"
            """)
    void aFileNameIsTheSameInEveryNotation(String written) {
        assertThat(read(PART + "name=a;\r\n\t" + written + "\r\n\r\n" + END)
                        .get(0)
                        .fileName())
                .isEqualTo("café.txt");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Content-Transfer-Encoding: base64           | send the bytes as they are
            Content-Transfer-Encoding: quoted-printable | send the bytes as they are
            Content-Encoding: gzip                      | compress the whole body
            Content-Type: multipart/mixed; boundary=in  | a part of its own
            Content-Disposition: form-data; name=b      | given once
            """)
    void anUnclearPartIsRefusedWithTheCause(String header, String cause) {
        assertThatThrownBy(() -> read(PART + "name=a\r\n" + header + "\r\n\r\n<a href=x>" + END))
                .isInstanceOf(BadBody.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"filename=\"café.txt\"", "filename*=utf-8''caf%E9.txt"})
    void aFileNameThatIsNotOfItsCharsetIsRefused(String written) {
        assertThatThrownBy(() -> read(PART + "name=a; " + written + "\r\n\r\n" + END))
                .isInstanceOf(BadBody.class)
                .hasMessageContaining("Content-Disposition is not valid UTF-8");
    }

    @Test
    void aFileNameKeepsItsPunctuation() {
        assertThat(read(PART + "name=a; filename=\"May, 9:30; a=b.pdf\"\r\n\r\n" + END)
                        .getFirst()
                        .fileName())
                .isEqualTo("May, 9:30; a=b.pdf");
    }

    @Test
    void aFormThatIsCutOffIsRefused() {
        assertThatThrownBy(() -> read(PART + "name=a\r\n\r\nwhole\r\n" + PART + "name=b\r\n\r\nha"))
                .isInstanceOf(BadBody.class)
                .hasMessageContaining("without its last boundary");
    }

    @Test
    void contentArrivesUnchangedWithBothLineEnds() {
        Seeds.check(5_000, random -> {
            byte[] content = content(random);
            assertThat(read(form(content, random)))
                    .hasSize(2)
                    .allSatisfy(item -> assertThat(item.bytes()).isEqualTo(content));
        });
    }

    @Test
    void aDamagedFormIsReadOrRefused() {
        Seeds.check(10_000, random -> {
            String form = damagedForm(random);
            try {
                assertThat(read(form).stream()
                                .mapToInt(item -> item.bytes().length)
                                .sum())
                        .isLessThan(form.length());
            } catch (BadBody refused) {
                assertThat(refused.why()).hasLineCount(1).hasSizeLessThan(1_000);
            }
        });
    }

    private static byte[] content(SplittableRandom random) {
        List<String> pieces =
                List.of("\r", "\n", "\r\n--edgeX", "\r\n--edge--X", "\r\n--edg", "x--edge", "=", "ÿ\0", " ");
        StringBuilder content = new StringBuilder();
        random.ints(random.nextInt(12), 0, pieces.size()).forEach(i -> content.append(pieces.get(i)));
        return content.toString().getBytes(ISO_8859_1);
    }

    private static String form(byte[] content, SplittableRandom random) {
        String line = random.nextBoolean() ? "\r\n" : "\n";
        String encoded = "binary" + line + line + new String(content, ISO_8859_1);
        String part = "--edge" + " ".repeat(random.nextInt(2)) + line + "content-disposition: form-data; name=\"a\""
                + line + "Content-Transfer-Encoding: " + encoded + line;
        return (random.nextBoolean() ? "" : "preamble" + line) + part + part + "--edge--"
                + line.repeat(random.nextInt(3));
    }

    static String damagedForm(SplittableRandom random) {
        StringBuilder form = new StringBuilder(form(content(random), random));
        for (int changes = 1 + random.nextInt(5); changes > 0; changes--) {
            int at = random.nextBoolean() ? random.nextInt(form.length() + 1) : form.indexOf("a\"") + 1;
            String fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
            switch (random.nextInt(5)) {
                case 0 -> form.delete(at, at + random.nextInt(20));
                case 1 -> form.insert(at, (char) random.nextInt(256));
                case 2 -> form.insert(at, fragment.repeat(1 << random.nextInt(13)));
                case 3 -> form.insert(at, "\"" + fragment);
                default -> form.insert(at, fragment);
            }
        }
        return form.toString();
    }
}
