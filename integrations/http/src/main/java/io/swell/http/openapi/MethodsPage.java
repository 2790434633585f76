package io.swell.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.JsonDescription;
import io.swell.shared.protocol.service.JsonDescription.FormField;
import io.swell.shared.protocol.service.JsonDescription.Forms;
import io.swell.shared.protocol.service.JsonDescription.Method;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The page at {@code /}: lists the methods of the served deployments, each with a curl command. It has no script. */
final class MethodsPage {

    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>Swell services</title>
            <style>
              :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
              body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
              h3 { font-size: 1rem; margin: 1.2rem 0 0.3rem }
              small { font-weight: normal; opacity: 0.7; margin-left: 0.5rem }
              pre { margin: 0; padding: 0.6rem 0.8rem; background: #8882; border-radius: 4px; white-space: pre-wrap; overflow-wrap: anywhere; user-select: all }
            </style>
            <h1>Swell services</h1>
            <p>%s <a href="openapi.json">openapi.json</a> has all types.</p>
            %s</html>""";

    private final String url;
    private final boolean needsToken;

    private MethodsPage(String url, boolean needsToken) {
        this.url = url;
        this.needsToken = needsToken;
    }

    /** @param deployments by name; empty for one whose types are not known */
    static String of(SortedMap<String, Optional<JsonDescription>> deployments, String url, boolean needsToken) {
        MethodsPage page = new MethodsPage(url, needsToken);
        StringBuilder sections = new StringBuilder();
        deployments.forEach((name, description) -> sections.append(page.section(name, description)));
        String hint = deployments.isEmpty()
                ? "No deployment has <code>http = true</code>."
                : "The commands have example values. Put the path of a file into <code>FILE</code>"
                        + (needsToken ? " and your token into <code>TOKEN</code>." : " for those that upload one.");
        return PAGE.formatted(hint, sections);
    }

    private String section(String deployment, Optional<JsonDescription> description) {
        return "<h2>" + html(deployment) + "</h2>\n"
                + description
                        .map(it -> it.methods().stream()
                                .map(method -> entry(deployment, method))
                                .collect(Collectors.joining()))
                        .orElse(
                                "<p>Its methods are not known: no replica has answered yet, or its handler declares no types.</p>\n");
    }

    private String entry(String deployment, Method method) {
        String path = "/" + deployment + (method.name().isEmpty() ? "" : "/" + method.name());
        Forms forms = method.forms();
        String note = forms.result() != BinaryKind.NONE ? "returns a file" : method.streams() ? "returns a stream" : "";
        return "<h3>POST " + html(path) + "<small>" + note + "</small></h3>\n<pre>" + html(curl(path, method, forms))
                + "</pre>\n";
    }

    private String curl(String path, Method method, Forms forms) {
        StringJoiner command = new StringJoiner(" ").add("curl").add(word(url + path));
        if (needsToken) {
            command.add("-H \"Authorization: Bearer $TOKEN\"");
        }
        if (!forms.fields().isEmpty()) {
            forms.fields().forEach(field -> command.add(option(field)));
        } else if (method.request() == null || forms.example() == null) {
            command.add("-X POST");
        } else {
            command.add("-H 'Content-Type: application/json' -d "
                    + word(forms.example().toString()));
        }
        if (forms.result() != BinaryKind.NONE) {
            command.add(
                    forms.result() == BinaryKind.BYTES
                            ? "-H 'Accept: application/octet-stream' -o result"
                            : "-o result");
        } else if (method.streams()) {
            command.add("-N");
        }
        return command.toString();
    }

    private static String option(FormField field) {
        if (field.isFile()) {
            return "-F " + word(field.name() + "=@") + "\"$FILE\"";
        }
        JsonNode example = field.example();
        return "--form-string "
                + word(field.name() + "=" + (example.isTextual() ? example.asText() : example.toString()));
    }

    /** One word for a shell. */
    private static String word(String text) {
        return text.matches("[\\w@=:/.,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private static String html(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
