<#-- The template of THIRD-PARTY.txt, for license-maven-plugin. -->
<#macro list areScripts>
<#list dependencyMap as entry>
<#assign library = entry.getKey()>
<#if library.groupId?starts_with("org.webjars") == areScripts>

${library.artifactId}-${library.version}<#if !areScripts>.jar</#if>
    Maven:    ${library.groupId}:${library.artifactId}:${library.version}
    License:  ${entry.getValue()?join("; ")}
<#if library.url?? && !areScripts>
    Project:  ${library.url}
</#if>
    Texts:    licenses/${library.artifactId}-${library.version}/
</#if>
</#list>
</#macro>
Third-party software in this release
====================================

Doudou's own license is in LICENSE. The libraries below are the work of others, and are unchanged. "License" quotes the POM of each.
bom.xml lists the same libraries, and Doudou's modules, in the format CycloneDX.

The folder of each library has, as far as they exist:

- the license and notice files of its jar;
- the standard text of each of its licenses, except for MIT and BSD, where the library's own text names the copyright holder;
- NOTICES-IN-CODE.txt, with the copyright notices of its scripts, or of its source files if we know that the jar lacks them.

A notice file that a project keeps only in its source repository, as Netty does, is not here; see the project's address.
netty-common contains classes of JCTools, which has the same license.

The jars of Javadoc have scripts and style sheets of the JDK. Their licenses are in the folder "legal" of each jar.


Jars in lib/
------------

doudou.jar, doudou-image.jar and doudou-live.jar are Doudou's own.
<@list areScripts=false/>


Browser scripts in the jar of doudou-management
-----------------------------------------------

graphlib and parts of lodash are inside dagre's script. The script states a BSD license for graphlib, whose folder has both texts.
It states no version of lodash; the one below supplies the license.
The libraries inside Swagger UI are named in its file swagger-ui-bundle.js.LICENSE.txt.
<@list areScripts=true/>
