package io.vivarium.junit;

/** The program viv is unusable, or one of its commands has failed. The message has the cause. */
public final class VivariumException extends RuntimeException {
    private static final long serialVersionUID = 1;

    VivariumException(String message) { super(message); }

    VivariumException(String message, Throwable cause) { super(message, cause); }
}
