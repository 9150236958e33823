import org.apache.solr.embedded.JettyConfig;
import org.apache.solr.embedded.JettySolrRunner;

/**
 * A Solr node. Maven has no Solr distribution, so Solr's own embedded Jetty runs it. The arguments are the
 * home directory and the port.
 */
public final class Node {
    public static void main(String[] arguments) throws Exception {
        JettyConfig jetty = JettyConfig.builder().setPort(Integer.parseInt(arguments[1])).build();
        new JettySolrRunner(arguments[0], jetty).start();
    }
}
