package org.nonos.mesh.platform.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.nonos.mesh.platform.file.DurableFiles;

/**
 * Brings one owner's data to the current format. The caller must keep other processes away from the data meanwhile.
 *
 * @param formatFile holds the number of the data's format. If it is missing or damaged, the format is 0 and every step runs
 * @param currentFormat is the format that this release reads and writes
 */
public record MigrationRunner(Path formatFile, int currentFormat) {

    /**
     * Returns the format of the stored data, and changes nothing.
     *
     * @throws NewerFormatException if a later release has written the data
     */
    public int storedFormat() throws IOException {
        String text;
        try {
            text = Files.readString(formatFile, ISO_8859_1).strip();
        } catch (NoSuchFileException _) {
            return 0;
        }
        int format = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (format > currentFormat) {
            throw new NewerFormatException(
                    Objects.requireNonNull(formatFile.toAbsolutePath().getParent()), format, currentFormat);
        }
        return format;
    }

    /**
     * Applies the steps that the data still needs, and records the format durably after each. Current data is not written to.
     *
     * @param steps must have rising formats, none of them above the current one
     * @throws NewerFormatException if a later release has written the data
     */
    public <T> void run(List<? extends Migration<? super T>> steps, T data) throws IOException {
        requireOrdered(steps);
        int format = storedFormat();
        for (Migration<? super T> step : steps) {
            if (step.format() > format) {
                step.apply(data);
                format = step.format();
                record(format);
            }
        }
        if (format < currentFormat) {
            record(currentFormat);
        }
    }

    private void requireOrdered(List<? extends Migration<?>> steps) {
        int previous = 0;
        for (Migration<?> step : steps) {
            if (step.format() <= previous || step.format() > currentFormat) {
                throw new IllegalArgumentException(step.getClass().getName() + " has the format " + step.format()
                        + ", which must be above " + previous + " and at most " + currentFormat);
            }
            previous = step.format();
        }
    }

    private void record(int format) throws IOException {
        DurableFiles.replace(formatFile, (format + "\n").getBytes(ISO_8859_1));
    }
}
