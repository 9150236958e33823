<!-- Dubbo leaves the choice of Curator to the application. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>vivarium</groupId>
  <artifactId>dubbo</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.dubbo</groupId><artifactId>dubbo</artifactId><version>3.3.6</version></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-x-discovery</artifactId><version>5.9.0</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
