package org.nonos.mesh.gateway.service.radio;

import com.fazecast.jSerialComm.SerialPort;
import com.fazecast.jSerialComm.SerialPortInvalidPortException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A serial line: eight bits, no parity, no flow control. */
record SerialDevice(SerialPort line) implements Device {

    private static final int WRITE_MILLIS = 5_000;

    static Device open(String name, int speed) throws IOException {
        if (name.startsWith("/") && !Files.exists(Path.of(name))) {
            throw new IOException("there is no such device");
        }
        if (name.startsWith("/") && !Files.isWritable(Path.of(name))) {
            throw new IOException(
                    "this user lacks permission to use the device; on Debian, add the user to the group dialout");
        }
        try {
            SerialLibrary.load();
            SerialPort line = SerialPort.getCommPort(name);
            line.setBaudRate(speed);
            line.setComPortTimeouts(
                    SerialPort.TIMEOUT_READ_SEMI_BLOCKING | SerialPort.TIMEOUT_WRITE_BLOCKING,
                    2 * WAIT_MILLIS,
                    WRITE_MILLIS);
            if (!line.openPort()) {
                throw new IOException("it is not a serial port, or another program is using it (error "
                        + line.getLastErrorCode() + ")");
            }
            return new SerialDevice(line);
        } catch (SerialPortInvalidPortException | LinkageError e) {
            throw new IOException("it cannot be opened as a serial line: " + e.getMessage(), e);
        }
    }

    @Override
    public byte[] read() throws IOException {
        byte[] buffer = new byte[1_024];
        int count = line.readBytes(buffer, buffer.length);
        if (count < 0 || (count == 0 && line.bytesAvailable() < 0)) {
            throw new IOException("the device has been disconnected");
        }
        return Arrays.copyOf(buffer, count);
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        if (line.writeBytes(bytes, bytes.length) != bytes.length) {
            throw new IOException("the device does not accept data");
        }
    }

    @Override
    public void close() {
        line.closePort();
    }
}
