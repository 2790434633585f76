package io.swell.shared.input;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Renames files that cannot be read, so that no new file replaces them. */
public final class SetAsideFile {

    private SetAsideFile() {}

    /**
     * Renames a file. Earlier ones that were renamed stay.
     *
     * @param why is appended to the name, with a number from the second file on
     * @return the new name
     */
    public static Path rename(Path file, String why) throws IOException {
        String name = file.getFileName() + "." + why;
        Path aside = file.resolveSibling(name);
        for (int number = 2; Files.exists(aside, LinkOption.NOFOLLOW_LINKS); number++) {
            aside = file.resolveSibling(name + "-" + number);
        }
        return Files.move(file, aside);
    }

    /** All files that {@link #rename} has renamed for this reason. */
    public static List<Path> all(Path file, String why) {
        Path folder = file.toAbsolutePath().getParent();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, file.getFileName() + "." + why + "*")) {
            List<Path> files = new ArrayList<>();
            found.forEach(files::add);
            return files;
        } catch (IOException | DirectoryIteratorException _) {
            return List.of(); // no such folder, or none that can be read
        }
    }
}
