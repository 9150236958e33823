package io.vivarium.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A process of the program viv. Use each object on one thread at a time. */
final class Viv {
    private static final String VERSION = "0.1.0";
    private static final String PROGRAM = System.getProperty("vivarium.viv", "viv");
    private static final String ADVICE =
        "Install Vivarium " + VERSION +
        ", and put its viv on PATH or name it in the system property vivarium.viv.";
    private static volatile boolean hasRightVersion;

    private final Process process;
    private final CompletableFuture<String> errors;

    private Viv(List<String> words) {
        List<String> command = new ArrayList<>(words);
        command.add(0, PROGRAM);
        try {
            process = new ProcessBuilder(command).start();
        } catch (IOException cause) {
            throw new VivariumException("Cannot run " + PROGRAM + ". " + ADVICE, cause);
        }
        errors =
            CompletableFuture.supplyAsync(() -> read(process.getErrorStream(), -1), Viv::runInDaemonThread);
    }

    /**
     * Starts viv with these arguments. Fails if it is missing, or has another version than this extension.
     */
    static Viv start(List<String> words) {
        if (!hasRightVersion) {
            String version = new Viv(List.of("--version")).finish().strip();
            if (!version.equals("viv " + VERSION)) {
                throw new VivariumException("\"" + PROGRAM + " --version\" printed \"" + version + "\". " +
                                            ADVICE);
            }
            hasRightVersion = true;
        }
        return new Viv(words);
    }

    /** Returns the next line of the output, or an empty text at its end. */
    String readLine() { return read(process.getInputStream(), '\n'); }

    /**
     * Closes the input, waits for the process, and returns its remaining output. Fails unless it exits with
     * 0.
     */
    String finish() {
        try {
            process.getOutputStream().close();
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }

        String output = read(process.getInputStream(), -1);
        if (process.onExit().join().exitValue() != 0)
            throw new VivariumException("viv failed: " + errors.join().strip());
        return output;
    }

    /** Reads up to the byte {@code end}, or to the end of the stream. */
    private static String read(InputStream stream, int end) {
        var bytes = new ByteArrayOutputStream();
        try {
            for (int next = stream.read(); next != end && next != -1; next = stream.read())
                bytes.write(next);
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
        return bytes.toString(UTF_8);
    }

    private static void runInDaemonThread(Runnable work) {
        Thread thread = new Thread(work, "viv-errors");
        thread.setDaemon(true);
        thread.start();
    }
}
