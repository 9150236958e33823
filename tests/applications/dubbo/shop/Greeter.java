package shop;

/** The service that the providers export. */
public interface Greeter {
    /** Returns the port of the provider that has received the call. */
    int port();
}
