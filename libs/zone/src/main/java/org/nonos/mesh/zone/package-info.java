/**
 * Zones: encrypted, updatable files and names under one address. The formats are in {@code docs/spec/zones.md}.
 *
 * <pre>{@code
 * WorkingKey key = RootKey.generate(random).newWorkingKey(1, random);
 * ZoneWriter writer = ZoneWriter.create(sink, random);
 * writer.add(new ZoneEntry("a.txt", ZoneEntry.Kind.FILE, size), stream);
 * ZoneContent content = new ZoneContent(Optional.of(writer.finish().snapshot()), Optional.empty(), Map.of());
 * Decoded<ZoneHead> head = key.publish(Optional.empty(), content, settings, nowMillis, random);
 * String link = ZoneLink.to(key.address()).secretText();
 * }</pre>
 *
 * <p>A reader goes from {@link org.nonos.mesh.zone.Resolution} to {@link org.nonos.mesh.zone.HeadSelector} and {@link
 * org.nonos.mesh.zone.ZoneReader}. Storage, transport, time and randomness are the caller's. Keys are drawn from the given
 * {@code RandomGenerator}, so outside tests it must be a {@code SecureRandom}.
 */
@NullMarked
package org.nonos.mesh.zone;

import org.jspecify.annotations.NullMarked;
