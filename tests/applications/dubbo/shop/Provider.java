package shop;

import java.util.HashMap;
import java.util.Map;
import org.apache.dubbo.config.ApplicationConfig;
import org.apache.dubbo.config.ProtocolConfig;
import org.apache.dubbo.config.RegistryConfig;
import org.apache.dubbo.config.ServiceConfig;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;

/**
 * Provides Greeter. The arguments are the registry's address, the port, and the register mode: interface,
 * instance or all.
 */
public class Provider {
    public static void main(String[] arguments) {
        int port = Integer.parseInt(arguments[1]);
        ApplicationConfig application = new ApplicationConfig("greeter");
        application.setRegisterMode(arguments[2]);

        ServiceConfig<Greeter> service = new ServiceConfig<>();
        service.setInterface(Greeter.class);
        service.setRef(() -> port);

        configure(application, arguments[0])
            .protocol(new ProtocolConfig("dubbo", port))
            .service(service)
            .start()
            .await();
    }

    /** Configures an application without Dubbo's file caches, so that it knows only what ZooKeeper stores. */
    static DubboBootstrap configure(ApplicationConfig application, String address) {
        application.setQosEnable(false);
        application.setEnableFileCache(false);

        RegistryConfig registry = new RegistryConfig(address);
        registry.setParameters(new HashMap<>(Map.of("file.cache", "false")));
        return DubboBootstrap.getInstance().application(application).registry(registry);
    }
}
