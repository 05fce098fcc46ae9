/**
 * Kubernetes support: generates the manifests of a service and applies them with {@code kubectl}.
 *
 * <p>{@link io.doudou.cli.kube.Rendering} writes the files of an environment from the templates
 * beside it, with the settings of the project ({@link io.doudou.cli.kube.PodSettings}); {@link
 * io.doudou.cli.kube.Manifests} keeps the single files of earlier defaults. Uses {@code edit},
 * {@code project} and {@code shell}; knows nothing of commands.
 */
@NullMarked
package io.doudou.cli.kube;

import org.jspecify.annotations.NullMarked;
