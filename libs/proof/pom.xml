<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.nonos.mesh</groupId>
    <artifactId>sovereign-mesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>mesh-proof</artifactId>
  <name>Mesh proof</name>

  <dependencies>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>tech.pegasys</groupId>
      <artifactId>jblst</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- For the benchmarks and the services' tests: keys that are worth nothing, a circuit of three rows, and snarkjs beside us.
           None of them may be in what is shipped. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>beside-snarkjs</id>
            <phase>${mesh.test-jar.phase}</phase>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>org/nonos/mesh/proof/groth16/IdenFile*</include>
                <include>org/nonos/mesh/proof/groth16/Snarkjs.class</include>
                <include>org/nonos/mesh/proof/groth16/Snarkjs$*</include>
                <include>org/nonos/mesh/proof/groth16/SnarkjsKey*</include>
                <include>org/nonos/mesh/proof/groth16/TestKeys*</include>
                <include>org/nonos/mesh/proof/ceremony/KnownSecrets*</include>
                <include>org/nonos/mesh/proof/ceremony/TinyCircuit*</include>
                <include>snarkjs/*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
