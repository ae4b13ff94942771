// Marks the calls and lines with which the modules prepare a session. They are not the script's, so a check of the
// history in a database that was just opened has still watched nothing after them.
#nullable enable
using System;
using System.Runtime.InteropServices;

namespace Wsfcsim
{
    internal sealed class OwnRequests : IDisposable
    {
        private readonly bool _before = WsfcsimActForModules(true);

        public void Dispose() => WsfcsimActForModules(_before);

        [DllImport(ClusApi.Library)]
        private static extern bool WsfcsimActForModules(bool acts);
    }
}
