<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.nonos.mesh</groupId>
    <artifactId>sovereign-mesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>mesh-fuzz</artifactId>
  <name>Fuzz targets</name>

  <properties>
    <!-- Jazzer instruments the classes itself. -->
    <jacoco.skip>true</jacoco.skip>
    <!-- Escape analysis would hide what decoders allocate. -->
    <mesh.test.jit>-XX:TieredStopAtLevel=1</mesh.test.jit>
  </properties>

  <dependencies>
    <!-- Every layer: wherever a decoder is, it has a target here. -->
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>discovery-service</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>trust-service</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>routing-service</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>gossip-service</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>state-service</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>gateway-service</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-sharing</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-hosting</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-releases</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-zone</artifactId>
    </dependency>
    <!-- Runs the campaign; the tests do without. -->
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-simulation</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <finalName>fuzz</finalName>
              <archive>
                <manifest>
                  <mainClass>org.nonos.mesh.fuzz.Campaign</mainClass>
                  <addClasspath>true</addClasspath>
                  <classpathPrefix>lib/</classpathPrefix>
                </manifest>
                <manifestEntries>
                  <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
